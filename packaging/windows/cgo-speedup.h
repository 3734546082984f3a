/* cgo tests whether each C name is a type by compiling "name *__cgo_undefined__2;". For every failure, GCC searches all names for
   a spelling suggestion, which takes minutes with OpenGL. Declaring that variable makes the test fail at once. */
#ifndef __ASSEMBLER__
extern struct cgo_no_type { int none; } __cgo_undefined__2;
#endif
