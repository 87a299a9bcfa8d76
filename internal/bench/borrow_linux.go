package bench

import "golang.org/x/sys/unix"

// borrow takes so many bytes of memory from the system, writes to each page and gives
// all of it back.
//
// The host of a virtual machine may lend it a page when that is first written, which
// takes a microsecond per kilobyte, and take back what is free for some seconds. A
// service that has been running has its memory; a round that begins without would
// measure the host.
func borrow(bytes int64) {
	memory, err := unix.Mmap(-1, 0, int(bytes), unix.PROT_READ|unix.PROT_WRITE, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
	if err != nil {
		return // of nothing, or too much: the figures are as they are
	}
	for i := 0; i < len(memory); i += unix.Getpagesize() {
		memory[i] = 1
	}
	_ = unix.Munmap(memory)
}
