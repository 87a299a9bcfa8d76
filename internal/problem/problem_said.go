package problem

import (
	"net/http"

	"github.com/amends-ledger/amends/api/types"
)

// statuses are those of the API by exit code, see exits.
var statuses = map[int]int{
	ExitUsage: http.StatusBadRequest, ExitRefused: http.StatusUnprocessableEntity, ExitNotFound: http.StatusNotFound, ExitConflict: http.StatusConflict,
	ExitNotAllowed: http.StatusForbidden, ExitUnavailable: http.StatusServiceUnavailable,
}

// Saying is an error as the API says it to who has the ledger's folder; Here makes the same of
// it on the other side.
func Saying(err error) error {
	if err == nil {
		return nil
	}
	p := Of(err)
	status := statuses[p.Exit]
	if status == 0 {
		status = http.StatusInternalServerError
	}
	out := &types.Problem{
		Type: "urn:amends:problem:" + p.Code, Title: http.StatusText(status), Status: status, Code: p.Code, Detail: p.Message, Why: p.Why, Hint: p.Try,
	}
	for _, m := range p.Mistakes {
		out.Errors = append(out.Errors, types.Mistake{Message: m})
	}
	return out
}
