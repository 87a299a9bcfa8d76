package pack

import (
	"context"
	"io"
)

// Until returns a reader that fails with ctx's error once ctx has ended.
func Until(ctx context.Context, in io.ReadCloser) io.ReadCloser { return until{ctx, in} }

type until struct {
	ctx context.Context
	io.ReadCloser
}

func (u until) Read(p []byte) (int, error) {
	if err := u.ctx.Err(); err != nil {
		return 0, err
	}
	return u.ReadCloser.Read(p)
}
