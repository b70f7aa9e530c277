// This Redis module has only a name. The first word of a context points to the function that looks up the server's
// other functions.
typedef int (*FindFunction)(const char* name, void* found);
typedef void (*SetAttributes)(void* context, const char* name, int version, int api_version);

int RedisModule_OnLoad(void* context, void** arguments, int count) {
  (void)arguments;
  (void)count;
  SetAttributes set_attributes = 0;
  if ((*(FindFunction*)context)("RedisModule_SetModuleAttribs", &set_attributes) != 0) return 1;
  set_attributes(context, "stand-in", 1, 1);
  return 0;
}
