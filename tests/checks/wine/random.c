/* Rust's standard library imports ProcessPrng from Windows 10's bcryptprimitives.dll, which Wine 8 lacks. Never ship this file. */
#include <windows.h>
#include <ntsecapi.h>

__declspec(dllexport) BOOL WINAPI ProcessPrng(PBYTE buffer, SIZE_T length) {
  return RtlGenRandom(buffer, (ULONG)length);
}
