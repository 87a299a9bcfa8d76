package vault

import "encoding/json"

// sealed is what a row says of a person.
func (s *shared) sealed(pseudonym, value, salt, form string) []byte {
	if form == value {
		form = ""
	}
	text, err := json.Marshal([3]string{value, salt, form})
	if err != nil {
		panic("vault: texts are not JSON: " + err.Error())
	}
	return s.seal.Close(pseudonym, text)
}

func (s *shared) open(pseudonym string, sealed []byte) (value, salt, form string, err error) {
	text, err := s.seal.Open(pseudonym, sealed)
	if err != nil {
		return "", "", "", err
	}
	var all [3]string
	err = json.Unmarshal(text, &all)
	if all[2] == "" {
		all[2] = all[0]
	}
	return all[0], all[1], all[2], err
}

// sharedRow is a row to be stored.
type sharedRow struct {
	id                      int64
	pseudonym, lookup, salt string
	whom
	value string
}

// sharedRows are the columns of rows, as a statement takes them.
type sharedRows struct {
	ids                                   []int64
	pseudonyms, kinds, lookups, customers []string
	sealed                                [][]byte
}

func (all *sharedRows) add(s *shared, r sharedRow) {
	customer, sealed := "", []byte(nil)
	if r.lookup != "" {
		sealed = s.sealed(r.pseudonym, r.value, r.salt, r.form)
		customer = (&entry{whom: r.whom, value: r.value}).owner()
	}
	all.ids, all.pseudonyms, all.kinds = append(all.ids, r.id), append(all.pseudonyms, r.pseudonym), append(all.kinds, string(r.kind))
	all.lookups, all.customers, all.sealed = append(all.lookups, r.lookup), append(all.customers, customer), append(all.sealed, sealed)
}
