package domain

// Decoder reads many events faster than Decode and DecodeMeta do, with the same
// results: strings that come again (a day, a reason, a payout's number) are not
// copied again. The zero value is ready. It is not safe for concurrent use, and
// takes about 20 KB.
type Decoder struct {
	seen texts
}

func (d *Decoder) reader(data []byte) wireReader { return wireReader{data: data, seen: &d.seen} }

// Decode is the function Decode.
func (d *Decoder) Decode(typ string, version int, data []byte) (Event, error) {
	r := d.reader(data)
	return decode(&r, typ, version)
}

// DecodeMeta is the function DecodeMeta.
func (d *Decoder) DecodeMeta(meta []byte) (m Meta, of int, err error) {
	r := d.reader(meta)
	return decodeMeta(&r)
}

// Fold decodes an event and applies it, as Decode and Apply do, but without an
// Event in between. After an error m is as before.
func (d *Decoder) Fold(m *Merchant, typ string, version int, data []byte, meta Meta, rev int64) error {
	r := d.reader(data)
	if foldEvent(&r, typ, version, m, &meta, rev) {
		return nil
	}
	r.at = 0
	e, err := decode(&r, typ, version)
	if err != nil {
		return err
	}
	Apply(m, e, meta, rev)
	return nil
}

// FoldMeta reads of metadata what Apply needs: not Via, Credential, the key or the fingerprint.
func (d *Decoder) FoldMeta(meta []byte) (m Meta, err error) {
	r := d.reader(meta)
	if r.foldMeta(&m) {
		return m, nil
	}
	m, _, err = d.DecodeMeta(meta)
	m.Via, m.Credential, m.Key, m.Fingerprint = "", "", "", ""
	return m, err
}

// foldMeta goes through all of the metadata, in the form that AppendMeta writes.
func (r *wireReader) foldMeta(m *Meta) bool {
	if !r.lit(`{"effective_at":`) || !r.time(&m.EffectiveAt) || !r.lit(`,"actor":`) {
		return false
	}
	actor, ok := r.quoted()
	if r.lit(`,"via":`) && ok {
		_, ok = r.quoted()
	}
	var person []byte
	if r.lit(`,"person":`) && ok {
		person, ok = r.quoted()
	}
	if r.lit(`,"credential":`) && ok {
		_, ok = r.quoted()
	}
	if r.lit(`,"key":`) && ok {
		_, ok = r.quoted()
	}
	if r.lit(`,"fingerprint":`) && ok {
		_, ok = r.quoted()
	}
	if r.lit(`,"events":`) && ok {
		_, _, ok = r.digits(maxIntDigits)
	}
	if !ok || !r.lit(`}`) || !r.end() {
		return false
	}
	m.Actor = ParseActor(r.seen.text(actor))
	if len(person) > 0 {
		m.Person = r.seen.text(person)
	}
	return true
}
