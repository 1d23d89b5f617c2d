/* Preloaded into a ledgerd, it shifts the wall clock of that process. The monotonic clock is left alone, as when NTP steps a machine.
 * PAXLEDGER_CLOCK_FILE names a file with the offset in microseconds, as a signed 64-bit number. A test may rewrite it at any time.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static const _Atomic int64_t* offset_us;

__attribute__((constructor)) static void MapOffset(void) {
  const char* path = getenv("PAXLEDGER_CLOCK_FILE");
  if (path == NULL) return;
  const int file = open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0) abort();
  void* mapped = mmap(NULL, sizeof(int64_t), PROT_READ, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) abort();
  close(file);
  offset_us = mapped;
}

int clock_gettime(clockid_t clock, struct timespec* now) {
  if (syscall(SYS_clock_gettime, clock, now) != 0) return -1;
  if (clock != CLOCK_REALTIME || offset_us == NULL) return 0;
  const int64_t shifted_ns = now->tv_sec * INT64_C(1000000000) + now->tv_nsec + atomic_load(offset_us) * 1000;
  now->tv_sec = shifted_ns / 1000000000;
  now->tv_nsec = shifted_ns % 1000000000;
  return 0;
}
