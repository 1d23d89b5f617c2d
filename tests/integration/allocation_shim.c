/* Preloaded into a ledgerd, it counts the bytes that C++ code allocates: in all threads, and in the largest turn of the event loop.
 * A turn is the work between two polls of the network. PAXLEDGER_ALLOCATIONS_FILE names a file with both counts, as 64-bit numbers.
 * A test may reset them at any time.
 *
 * The loop ends a turn after 2 ms, so a turn's bytes would depend on the speed of the machine. While a third number in the file is not 0, the
 * loop therefore sleeps that many microseconds for every 32 KiB of a turn. The largest turn is then the most work between two chances to yield.
 * It stops sleeping after 8 MiB in total, or audits would take minutes. Later turns depend on speed again.
 */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <unistd.h>

static struct Counts {
  _Atomic uint64_t total;
  _Atomic uint64_t largest_turn;
  _Atomic uint64_t sleep_us;
}* counts;
enum { kBytesPerSleep = 32 << 10, kSlowedBytesMax = 8 << 20 };
static _Thread_local uint64_t this_turn;
static _Thread_local char thread_name[16];
static _Thread_local int is_event_loop;

__attribute__((constructor)) static void MapCounts(void) {
  const char* path = getenv("PAXLEDGER_ALLOCATIONS_FILE");
  const int file = path == NULL ? -1 : open(path, O_RDWR | O_CLOEXEC);
  void* mapped = mmap(NULL, sizeof(*counts), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  if (mapped == MAP_FAILED) abort();
  close(file);
  counts = mapped;
}

void* OperatorNew(size_t bytes) __asm__("_Znwm");
void* OperatorNew(size_t bytes) {
  if (counts != NULL) {
    counts->total += bytes;
    this_turn += bytes;
    if (is_event_loop && this_turn > counts->largest_turn) counts->largest_turn = this_turn;
    if (is_event_loop && counts->sleep_us != 0 && counts->total < kSlowedBytesMax &&
        this_turn % kBytesPerSleep < bytes)
      usleep((useconds_t)counts->sleep_us);
  }
  void* memory = malloc(bytes);
  if (memory == NULL) abort();
  return memory;
}

void* OperatorNewArray(size_t bytes) __asm__("_Znam");
void* OperatorNewArray(size_t bytes) { return OperatorNew(bytes); }

int epoll_wait(int poller, struct epoll_event* events, int size, int timeout_ms) {
  if (thread_name[0] == 0 && prctl(PR_GET_NAME, thread_name) == 0)
    is_event_loop = strcmp(thread_name, "event-loop") == 0;
  this_turn = 0;
  return epoll_pwait(poller, events, size, timeout_ms, NULL);
}
