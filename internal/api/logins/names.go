package logins

import "context"

// Names returns the names of a merchant's logins by their person IDs; of all logins for "".
func (s *Handlers) Names(ctx context.Context, merchant string) (map[string]string, error) {
	if s.Users == nil {
		return nil, nil
	}
	d, err := s.users(ctx)
	if err != nil {
		return nil, err
	}
	members, err := d.Members(merchant)
	names := map[string]string{}
	for _, m := range members {
		if m.User != "" {
			names[m.Person] = m.User
		}
	}
	return names, err
}
