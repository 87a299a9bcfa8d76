package vault

import (
	"cmp"
	"slices"
	"strings"

	"github.com/amends-ledger/amends/domain"
	"github.com/amends-ledger/amends/internal/account/person"
)

// A value is looked up by its form, which all its spellings share, so that one person has
// one pseudonym. A vault that was written before values had forms may hold several rows of
// one person. They stay as they are, since the log names their pseudonyms: the first one
// is given out again, and beside it the others, as domain.Subject.Also, so that limits
// count what went out under any of them.

// typed is a value with its form. bare is the form that it has where nobody knows the
// country, or had before the phone library learnt its range; "" if that is the same.
type typed struct{ form, value, bare string }

func typedIn(kind Kind, country, value string) typed {
	t := typed{form: formOf(kind, value, country), value: value}
	if country != "" && country != person.Home {
		if bare := formOf(kind, value, ""); bare != t.form {
			t.bare = bare
		}
	}
	if t.bare == "" && kind == Customer {
		t.bare = person.Unlearnt(value, country)
	}
	return t
}

// inGeneration is the value of somebody who has returned after so many erasures.
func (t typed) inGeneration(n int) typed {
	t.form = formInGeneration(t.form, n)
	if t.bare != "" {
		t.bare = formInGeneration(t.bare, n)
	}
	return t
}

// adopt gives rows that were stored without a country the form that the value has, now
// that somebody says where it is from: they are of the same person.
func (w *writer) adopt(kind Kind, t typed) error {
	bare := whom{kind, t.bare}
	if w.v.value(bare) != nil {
		if err := w.v.place(); err != nil {
			return err
		}
	}
	tx, err := w.v.write.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback()
	was := w.v.lookup(kind, t.bare)
	ids, names, err := rowsOf(tx, was)
	if err != nil || len(ids) == 0 {
		return err
	}
	for _, id := range ids {
		if err := (newForm{t.form, w.v.lookup(kind, t.form), was}).store(tx, id); err != nil {
			return err
		}
	}
	w.adopted, w.renamed = append(w.adopted, bare), append(w.renamed, names...)
	return tx.Commit()
}

// formOf is the form of a value that somebody in country typed.
func formOf(kind Kind, value, country string) string {
	if kind == Payee {
		return value
	}
	form := ""
	if kind == Phone {
		if form, _ = person.Phone(value, country); form == "" { // a name for a test's inbox, or of an earlier release
			form = person.Fold(value)
		}
	} else {
		form = person.Account(value, country)
	}
	return cmp.Or(form, value)
}

// ownedBy begins the form of a payee's account: so all of a person's are found, and two who
// share one have their own pseudonyms for it.
func ownedBy(customer string) string {
	if customer == "" {
		return ""
	}
	return customer + " "
}

// maxAlso bounds how many other pseudonyms of a person are given out, the newest: each
// stands in every event that names the person.
const maxAlso = 32

// row is one that was found by its look-up.
type row struct {
	id               int64
	pseudonym, value string
	salt             string
}

// fillOf completes an entry by all rows of its person.
func (e *entry) fillOf(rows []row) error {
	slices.SortFunc(rows, func(a, b row) int { return cmp.Compare(a.id, b.id) })
	var also []string
	for _, r := range rows[max(1, len(rows)-maxAlso):] {
		also = append(also, r.pseudonym)
	}
	e.value = rows[0].value
	e.subject = domain.Subject{Also: strings.Join(also, " ")}
	return e.fill(rows[0].pseudonym, rows[0].salt)
}
