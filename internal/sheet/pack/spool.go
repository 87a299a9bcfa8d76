package pack

import (
	"bufio"
	"errors"
	"io"
)

// Spool holds what is written to it until it is read, at any place: a little in memory, and
// the rest in a temporary file.
type Spool struct {
	memory []byte
	file   *File
	w      *bufio.Writer
	size   int64

	window []byte // of the file, as it was read last
	from   int64
}

// windowed is what is read of the file at a time: who reads mostly goes on.
const windowed = 64 << 10

func (s *Spool) Write(p []byte) (int, error) {
	if s.file == nil && len(s.memory)+len(p) <= inMemory {
		s.memory = append(s.memory, p...)
		s.size += int64(len(p))
		return len(p), nil
	}
	if s.file == nil {
		f, err := Temporary()
		if err != nil {
			return 0, err
		}
		s.file, s.w = f, bufio.NewWriterSize(f, windowed)
		if _, err := s.w.Write(s.memory); err != nil {
			return 0, err
		}
		s.memory = nil
	}
	n, err := s.w.Write(p)
	s.size += int64(n)
	return n, err
}

// Size is how many bytes were written.
func (s *Spool) Size() int64 { return s.size }

// Slice is what stands from one place to another. It is good until the next call, and
// nothing may be written any more.
func (s *Spool) Slice(from, to int64) ([]byte, error) {
	if from < 0 || to < from || to > s.size {
		return nil, io.ErrUnexpectedEOF
	}
	if s.file == nil {
		return s.memory[from:to], nil
	}
	if s.w != nil {
		if err := s.w.Flush(); err != nil {
			return nil, err
		}
		s.w = nil
	}
	if from < s.from || to > s.from+int64(len(s.window)) {
		want := max(to-from, min(windowed, s.size-from))
		if int64(cap(s.window)) < want {
			s.window = make([]byte, want)
		}
		s.window, s.from = s.window[:want], from
		if n, err := s.file.ReadAt(s.window, from); err != nil && (!errors.Is(err, io.EOF) || int64(n) < want) {
			s.window = s.window[:0]
			return nil, err
		}
	}
	return s.window[from-s.from : to-s.from], nil
}

// Close lets go of everything.
func (s *Spool) Close() error {
	if s.file == nil {
		return nil
	}
	return s.file.Close()
}
