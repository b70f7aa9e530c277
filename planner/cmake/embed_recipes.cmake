# Writes the files in the subfolders of FOLDER, byte for byte, into the header OUTPUT. The build runs it.
cmake_minimum_required(VERSION 3.25)

file(GLOB files RELATIVE ${FOLDER} ${FOLDER}/*/*.yml ${FOLDER}/*/*.md ${FOLDER}/*/*.sh)
set(rows "")
foreach(file ${files})
  get_filename_component(recipe ${file} DIRECTORY)
  get_filename_component(name ${file} NAME)
  file(READ ${FOLDER}/${file} text)
  string(APPEND rows "    {\"${recipe}\", \"${name}\", R\"embedded(${text})embedded\"},\n")
endforeach()
file(WRITE ${OUTPUT} "#pragma once\n// Generated from examples/recipes.\nnamespace embedded {\n"
  "struct RecipeFile {\n  const char *recipe, *name, *text;\n};\n"
  "inline constexpr RecipeFile recipe_files[] = {\n${rows}};\n}\n")
