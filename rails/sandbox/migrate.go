package sandbox

// upgrade brings a book of an earlier release to this form: its rows stood in the order of their
// references.
const upgrade = `
ALTER TABLE payments RENAME TO payments_by_reference;` + schema + `
INSERT INTO payments SELECT no, reference, merchant, amount, currency, payee, note, state, code, why FROM payments_by_reference ORDER BY no;
DROP TABLE payments_by_reference;`

func (b *Bank) prepare() error {
	steps := schema
	var old int
	if err := b.write.QueryRow(`SELECT count(*) FROM pragma_table_list WHERE name = 'payments' AND wr`).Scan(&old); err != nil {
		return err
	}
	if old > 0 {
		steps = upgrade
	}
	tx, err := b.write.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback() // nothing to do after the commit
	if _, err := tx.Exec(steps + merchantIndex); err != nil {
		return err
	}
	if err := tx.Commit(); err != nil {
		return err
	}
	if err := b.write.QueryRow(`SELECT coalesce(max(no), 0) FROM payments`).Scan(&b.last); err != nil {
		return err
	}
	return b.loadStanding()
}
