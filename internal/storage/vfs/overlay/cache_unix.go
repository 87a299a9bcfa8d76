//go:build unix && !linux

package overlay

// DropCache does nothing: there is no portable way to evict clean pages.
func (f *file) DropCache() error { return nil }
