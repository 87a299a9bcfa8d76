package bench

import (
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"sync"
)

// readFiles reads all segments in a folder, so many at a time, and computes a
// checksum of each: what no reader of a log that checks it can be faster than.
func readFiles(ctx context.Context, dir string, workers int) error {
	names, err := filepath.Glob(filepath.Join(dir, "*.seg"))
	if err != nil || len(names) == 0 {
		return fmt.Errorf("read segments: the directory has none (%w)", errors.Join(err, os.ErrNotExist))
	}
	queue := make(chan string, len(names))
	for _, name := range names {
		queue <- name
	}
	close(queue)
	failed := make([]error, workers)
	var all sync.WaitGroup
	for i := range workers {
		all.Go(func() {
			buf := make([]byte, 256<<10) // fits a processor's cache
			for name := range queue {
				if failed[i] = errors.Join(ctx.Err(), readFile(name, buf)); failed[i] != nil {
					return
				}
			}
		})
	}
	all.Wait()
	return errors.Join(failed...)
}

func readFile(name string, buf []byte) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	sum, table := uint32(0), crc32.MakeTable(crc32.Castagnoli)
	for {
		n, err := f.Read(buf)
		sum = crc32.Update(sum, table, buf[:n])
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
	}
}

// linkFiles gives the segments in a folder a second name in another one, so that they
// stay when the log replaces them.
func linkFiles(from, to string) error {
	names, err := filepath.Glob(filepath.Join(from, "*.seg"))
	if err != nil {
		return err
	}
	for _, name := range names {
		if err := os.Link(name, filepath.Join(to, filepath.Base(name))); err != nil {
			return fmt.Errorf("save the uncompressed segments: %w", err)
		}
	}
	return nil
}
