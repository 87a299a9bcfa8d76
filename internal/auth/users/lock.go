package users

import "context"

// lockedPassword is the hash of no password. The login still exists, so it can be reset.
const lockedPassword = "locked"

// LockAll invalidates every password, session and link, after a restore that may have lost their
// removal. Logins keep their roles, and Reset unlocks one.
func (d *Directory) LockAll(ctx context.Context) error {
	if c, err := d.read(0); err != nil || len(c.Passwords)+len(c.Links)+len(c.Sessions)+len(c.Panels) == 0 {
		return err
	}
	return d.change(ctx, func(c *content) error {
		for name := range c.Passwords {
			c.Passwords[name] = lockedPassword
		}
		c.Links, c.Sessions, c.Panels = nil, nil, nil
		return nil
	})
}

// Locked counts the logins that LockAll has locked, and that were neither reset nor removed since.
func (d *Directory) Locked() (n int, _ error) {
	c, err := d.read(0)
	if err != nil {
		return 0, err
	}
	for name, hash := range c.Passwords {
		if hash == lockedPassword && len(c.grantsOf(name)) > 0 {
			n++
		}
	}
	return n, nil
}
