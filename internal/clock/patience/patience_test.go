package patience

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"
)

func TestOnlyAStallEndsTheContext(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		ctx, progressed, stop := UntilStalled(t.Context(), time.Minute)
		defer stop()
		for i := range 10 {
			time.AfterFunc(time.Duration(i+1)*54*time.Second, func() { _, _ = Writer{io.Discard, progressed}.Write([]byte("row")) })
		}
		<-ctx.Done()
		if took := time.Since(began); took != 10*time.Minute || !errors.Is(context.Cause(ctx), ErrStalled) {
			t.Errorf("ended after %v: %v", took, context.Cause(ctx))
		}
	})
}

func TestFullUndoesShort(t *testing.T) {
	short := Short(t.Context())
	if IsShort(t.Context()) || !IsShort(short) || IsShort(Full(short)) {
		t.Error("only the context from Short is short")
	}
}
