// Package kurrentreads counts the reads that this process sends to KurrentDB, without those that the
// passing of time causes. A server cannot tell the two apart, but gRPC encodes each request on its
// caller's goroutine, so a codec can. A test that counts must not be parallel.
package kurrentreads

import (
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"

	"github.com/EventStore/EventStore-Client-Go/v4/protos/streams"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
)

// periodic are the functions that read at an interval, however much work there is.
var periodic = []string{"internal/clock/", "(*historyGuard).run(", "(*Ledger).freshPolicies(", "logindex.(*Index).Run("}

var counter atomic.Pointer[atomic.Int64]

// Install enables counting. Call it in TestMain: gRPC does not lock its codecs.
func Install() { encoding.RegisterCodecV2(codec{encoding.GetCodecV2(proto.Name)}) }

// During returns the number of reads that are sent while work runs.
func During(work func()) int {
	var reads atomic.Int64
	counter.Store(&reads)
	defer counter.Store(nil)
	work()
	return int(reads.Load())
}

// Median runs work several times, so that filling a cache or a lagging subscription does not count.
func Median(work func(n int)) int {
	reads := make([]int, 21)
	for n := range reads {
		reads[n] = During(func() { work(n) })
	}
	slices.Sort(reads)
	return reads[len(reads)/2]
}

type codec struct{ encoding.CodecV2 }

// Marshal implements encoding.CodecV2.
func (c codec) Marshal(message any) (mem.BufferSlice, error) {
	_, isRead := message.(*streams.ReadReq)
	if reads := counter.Load(); isRead && reads != nil {
		stack := string(debug.Stack())
		if !slices.ContainsFunc(periodic, func(name string) bool { return strings.Contains(stack, name) }) {
			reads.Add(1)
		}
	}
	return c.CodecV2.Marshal(message)
}
