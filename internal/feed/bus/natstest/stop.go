package natstest

import "os"

// Stop shuts the server down in order. Unlike after Kill, it then trusts its stream files at the
// next start and does not write them again from its Raft log.
func (s *Server) Stop() {
	s.t.Helper()
	if err := s.cmd.Process.Signal(os.Interrupt); err != nil {
		s.t.Fatal(err)
	}
	if err := s.cmd.Wait(); err != nil {
		s.t.Fatal(err)
	}
	s.cmd = nil
}
