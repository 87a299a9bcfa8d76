package bench

import (
	"bytes"
	"fmt"
	"net/http"
	"strconv"
)

// batchLoad sends payouts in batches.
type batchLoad struct {
	*httpLoad
	rows  int
	heads [][]byte
}

// do sends one batch and looks at the answer to each row; it is a function for Run.
func (l *batchLoad) do(caller, _ int) error {
	first := l.next.Add(int64(l.rows)) - int64(l.rows)
	b := &l.bufs[caller]
	b.body = b.body[:0]
	for n := first; n < first+int64(l.rows); n++ {
		b.key = strconv.AppendInt(append(b.key[:0], l.run...), n, 36)
		b.body = append(l.appendPayout(b.body, n, b.key), '\n')
	}
	b.key = append(b.key, "-batch"...)
	status, answer, err := l.conns[caller].post(l.heads[caller%len(l.heads)], b.key, b.body)
	if err != nil {
		return err
	}
	if status != http.StatusOK {
		return fmt.Errorf("batch request returned HTTP %d: %.300s", status, answer)
	}
	if n := bytes.Count(answer, []byte(`"status":"AUTHORIZED"`)); n != l.rows {
		return fmt.Errorf("of %d rows %d were authorized: %.300s", l.rows, n, answer)
	}
	return nil
}
