package backup

import (
	"fmt"
	"time"

	"github.com/amends-ledger/amends/internal/backup/continuous"
	"github.com/amends-ledger/amends/internal/config/datadir"
	"github.com/amends-ledger/amends/internal/problem"
	"github.com/amends-ledger/amends/internal/storage/jsonfile"
)

// State is the state of the continuous backup, and the content of ContinuousBackupFile.
type State struct {
	lastBackup // Folder is "" without a continuous backup

	// Address is backup.to, so that a service that is started without it can look for a successor.
	Address string `json:"address,omitempty"`
	// Inherited is where a restored ledger continues its backup, until it is given another address.
	Inherited string `json:"inherited,omitempty"`

	// Holder is the address, without credentials, of the destination that is known to hold the backup.
	Holder string `json:"holder,omitempty"`
	// Former are earlier holders. One that is used again must still have its marker.
	Former []string `json:"former,omitempty"`
	// Unconfirmed is set while that destination has lost it; see offsite.ErrUnconfirmed.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
	// Left is an earlier destination that does not yet say that the backup has moved.
	Left *departure `json:"left,omitempty"`

	Strict    bool `json:"strict,omitempty"`
	Versioned bool `json:"versioned,omitempty"` // the bucket keeps what is deleted
	// ReplacedBy is the series of the writer that stopped this server. It holds for the log's Epoch.
	ReplacedBy string `json:"replaced_by,omitempty"`
	Epoch      string `json:"epoch,omitempty"`
	// Behind is set with ReplacedBy if the backup has events that this copy lacks.
	Behind bool `json:"behind,omitempty"`
	// TakingOver is set from serve --take-over until the first upload, which proves that no event is missing.
	TakingOver bool `json:"taking_over,omitempty"`
	// Restored is set from a restore until the first upload.
	Restored *continuous.Origin `json:"restored,omitempty"`

	// Only an open node knows these.
	Waiting     int  `json:"-"` // payments that wait for an upload now
	Unprotected int  `json:"-"` // payments sent without an upload since the last one
	Overdue     bool `json:"-"` // a payment has waited in vain, or uploads have failed or lagged for lateFor

	UnprotectedAt time.Time `json:"-"` // of the first payment without an upload in the latest outage
}

// ReadState is the state that the service last recorded.
func ReadState(h datadir.Home) (State, error) {
	return jsonfile.Read[State](h.Path(datadir.ContinuousBackupFile), datadir.ContinuousBackupFile)
}

// RestoredComplete reports whether a directory that was just restored has the end of a strict backup.
func RestoredComplete(h datadir.Home) bool {
	state, err := ReadState(h)
	return err == nil && state.Restored != nil && state.Restored.UploadedFirst == continuous.Complete
}

// holds reports whether payments wait for their upload however long it takes. A restored ledger's
// first upload is what proves that its predecessor has stopped.
func (s State) holds() bool { return s.Strict || s.Restored != nil || s.TakingOver }

// Alert names what people must know: "overdue", "waiting", "replaced", or "" for nothing.
func (s State) Alert() string {
	switch {
	case s.ReplacedBy != "":
		return "replaced"
	case !s.Overdue:
		return ""
	case s.holds():
		return "waiting"
	}
	return "overdue"
}

// Problem describes what is wrong, or is "".
func (s State) Problem() string {
	why := "it has not completed an upload"
	if s.Error != "" {
		why = s.Error
	} else if !s.MadeAt.IsZero() {
		why = "its last upload was at " + s.MadeAt.UTC().Format(time.RFC3339)
	}
	switch s.Alert() {
	case "replaced":
		p := replacedProblem(s.ReplacedBy, s.Behind)
		return p.Message + ": " + p.Try
	case "waiting":
		return "payouts wait for the continuous backup: " + why
	case "overdue":
		if s.Unprotected == 0 {
			return "the continuous backup is failing: " + why
		}
		return fmt.Sprintf("the continuous backup is failing, and lacks %s: %s", problem.Counted(int64(s.Unprotected), "sent payment"), why)
	}
	if s.Error != "" {
		return "the continuous backup is failing: " + s.Error
	}
	return ""
}

func replacedProblem(series string, behind bool) *problem.Problem {
	if behind {
		return &problem.Problem{
			Exit: problem.ExitConflict, Code: "REPLACED", Message: "this copy of the ledger lacks events of the continuous backup's series " + series,
			Why: "an older copy would pay customers again",
			Try: "use the newer copy; or stop it, move this data directory away, and run amends restore",
		}
	}
	return &problem.Problem{
		Exit: problem.ExitConflict, Code: "REPLACED", Message: (&continuous.ReplacedError{Series: series}).Error(),
		Why: "two copies of a ledger would spend the same wallets",
		Try: "use the other copy; or stop it, and restore from the backup again; or, if this one is to replace it, run amends serve --take-over " + series,
	}
}
