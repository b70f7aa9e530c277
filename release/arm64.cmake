# Toolchain: compiles for arm64 on amd64 with Debian's cross compiler. The C libraries come from
# release/arm64_libraries, as do gmp.h and maxminddb.h, which depend on the architecture.
# All other headers are the system's own.
set(CMAKE_SYSTEM_NAME Linux)
set(CMAKE_SYSTEM_PROCESSOR aarch64)
set(CMAKE_CXX_COMPILER aarch64-linux-gnu-g++)
set(CMAKE_PREFIX_PATH /usr/lib/x86_64-linux-gnu/cmake)
cmake_path(SET arm64_usr NORMALIZE ${CMAKE_CURRENT_LIST_DIR}/../build/arm64/usr)
set(CMAKE_CXX_STANDARD_INCLUDE_DIRECTORIES ${arm64_usr}/include/aarch64-linux-gnu)
set(gmp_INCLUDE ${arm64_usr}/include/aarch64-linux-gnu CACHE PATH "")
set(maxminddb_INCLUDE ${arm64_usr}/include/aarch64-linux-gnu CACHE PATH "")
foreach(library yaml nettle hogweed gmp utf8proc maxminddb archive bz2 lzma z zstd)
  set(${library}_STATIC ${arm64_usr}/lib/aarch64-linux-gnu/lib${library}.a CACHE FILEPATH "")
endforeach()
