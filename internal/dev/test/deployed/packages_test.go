package deployed

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
)

// The releases that are tried: one, and the one after it.
const before, after = "0.9.0", "0.10.0"

// built makes each release once, for this processor.
var built sync.Map

func release(t *testing.T, version string) (folder string) {
	t.Helper()
	folder, err := filepath.Abs(filepath.Join("../../../../bin/releases", version))
	if err != nil {
		t.Fatal(err)
	}
	once, _ := built.LoadOrStore(version, &sync.Once{})
	once.(*sync.Once).Do(func() { makeRelease(t, "../../../..", version, folder) })
	return folder
}

func makeRelease(t *testing.T, source, version, out string) {
	t.Helper()
	run(t, "go", "run", "-C", filepath.Join(source, "internal/dev/release"), ".", "-version", version, "-targets", "linux/"+runtime.GOARCH, "-out", out)
}

// verb is a verb as the service's user.
const verb = "runuser -u amends -- env AMENDS_CONFIG=/etc/amends/amends.yaml amends "

// commands are the lines of the nth block behind a heading of a page for operators, with
// this release's names. They are run in /srv, where the release is. TestOperatingPages in
// internal/cli finds the calls by their literal arguments, and runs the other blocks.
func commands(t *testing.T, page, heading string, nth int, version string) (lines []string) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../../../../docs/operating", page))
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(text), "\n"+heading+"\n")
	blocks := strings.Split(rest, "```")
	if len(blocks) < 2*nth+1 {
		t.Fatalf("%s has no block %d behind %s", page, nth, heading)
	}
	named := strings.NewReplacer("0.13.0", version, "amd64", runtime.GOARCH)
	for line := range strings.Lines(named.Replace(blocks[2*nth-1])) {
		if line = strings.TrimSpace(line); line != "" {
			lines = append(lines, "cd /srv && "+line)
		}
	}
	return lines
}

// The whole life of an installation from Debian packages, as the pages say.
func TestDebianPackage(t *testing.T) {
	wanted(t)
	for _, version := range []string{before, after} {
		release(t, version)
	}
	s := boot(t)
	for _, version := range []string{before, after} {
		name := "amends_" + version + "_" + runtime.GOARCH + ".deb"
		s.put(filepath.Join(release(t, version), name), "/srv/"+name)
	}
	s.sh(`echo 'APT::Get::Assume-Yes "1";' >/etc/apt/apt.conf.d/yes`)
	install := commands(t, "install.md", "## From a package", 1, before)
	remove := commands(t, "install.md", "## From a package", 2, after)
	upgrade := commands(t, "upgrade.md", "# Upgrade", 2, after)
	if len(install) != 2 || len(remove) != 2 || len(upgrade) != 1 {
		t.Fatalf("the pages have commands that this test does not run: %q", [][]string{install, remove, upgrade})
	}

	s.says(install[0], install[1][len("cd /srv && "):]) // it says what comes next
	s.says("amends --version", "amends "+before)
	s.says("stat -c '%U:%G %a' /etc/amends/amends.yaml", "root:amends 640")
	if state := s.property("ActiveState"); state != "inactive" {
		t.Errorf("it is %s before anybody looked at its settings", state)
	}
	s.sh(install[1])
	s.ready()
	s.sh(verb + "policy show --template >/tmp/policy.yaml && " + verb + "policy publish /tmp/policy.yaml")
	s.says(verb+"token issue --role platform --subject back-office", "ey")
	s.says(verb+"token ls", "back-office")
	s.endures()
	s.heedsSettings()

	// The next release takes over, and has the same ledger.
	s.sh(upgrade[0])
	s.ready()
	s.says("journalctl -u amends --no-pager", `"version":"`+after+`"`)
	s.says(verb+"token ls", "back-office")
	// Where it would not start with these settings, the running one goes on.
	running := s.property("MainPID")
	s.sh("cp -p /etc/amends/amends.yaml /srv/ && echo 'nonsense: 1' >>/etc/amends/amends.yaml")
	s.says("/var/lib/dpkg/info/amends.postinst configure "+after+" 2>&1", "the previous release is still running")
	if now := s.property("MainPID"); now != running {
		t.Errorf("process %s took the place of %s, with settings that are wrong", now, running)
	}
	s.sh("cp -p /srv/amends.yaml /etc/amends/")

	s.sh(remove[0])
	s.sh("! pgrep -x amends >/dev/null 2>&1 && test ! -e /usr/bin/amends && test -e /etc/amends/amends.yaml && test -e /var/lib/amends/secrets.json")
	s.says(remove[1], "kept the data directory /var/lib/amends")
	s.sh("test ! -e /etc/amends && test -e /var/lib/amends/secrets.json")
	s.sh(upgrade[0] + " && " + install[1])
	s.ready()
	s.says(verb+"token ls", "back-office")
	s.sh("AMENDS_PURGE=ledger " + remove[1][len("cd /srv && "):])
	s.sh("test ! -e /var/lib/amends && ! getent passwd amends")
}

// endures: neither signals that are no order to end, nor the end of the journal, nor a
// panic, end the service for good; and its sandbox hides nothing that it reads.
func (s *system) endures() {
	s.t.Helper()
	process := s.property("MainPID")
	s.sh("systemctl kill -s HUP amends")
	s.sh("systemctl kill -s KILL systemd-journald")
	s.sh("systemctl kill -s HUP amends") // it says so to nobody
	s.ready()
	if now := s.property("MainPID"); now != process {
		s.t.Errorf("process %s took the place of %s", now, process)
	}
	s.says("grep MemTotal /proc/"+process+"/srv/proc/meminfo", "kB")
	s.sh("systemctl kill -s QUIT --kill-who=main amends") // Go ends as after a panic, with 2
	s.until("it was started again", func() bool { return s.property("NRestarts") == "1" })
	s.ready()
}

// heedsSettings: wrong ones end the service once, with their place in its status.
func (s *system) heedsSettings() {
	s.t.Helper()
	s.sh("systemctl stop amends && cp -p /etc/amends/amends.yaml /srv/ && echo 'nonsense: 1' >>/etc/amends/amends.yaml")
	s.try("systemctl start amends") // whether it has ended by then is chance
	s.until("it has failed", func() bool { return s.property("ActiveState") == "failed" })
	if status, restarts := s.property("ExecMainStatus"), s.property("NRestarts"); status != "78" || restarts != "0" {
		s.t.Errorf("wrong settings end it with %s, and it was started %s times again", status, restarts)
	}
	out, _ := s.try("systemctl status amends --no-pager")
	if !strings.Contains(out, `unknown key "nonsense"`) {
		s.t.Errorf("its status does not say what is wrong: %s", out)
	}
	s.sh("cp -p /srv/amends.yaml /etc/amends/ && systemctl start amends")
	s.ready()
}

// The binary alone, put in place by hand as the page says.
func TestByHand(t *testing.T) {
	wanted(t)
	s := boot(t)
	top := "amends-" + after + "-linux-" + runtime.GOARCH
	s.put(filepath.Join(release(t, after), top+".tar.gz"), "/srv/amends.tar.gz")
	s.sh("tar -xz --strip-components=1 -C /srv -f /srv/amends.tar.gz")
	for _, line := range commands(t, "install.md", "## From an archive", 1, after) {
		s.sh(line)
	}
	s.ready()
	s.says("systemd-analyze security --no-pager amends", "exposure level for amends.service: 1.1 OK")
	s.says("amends version -o json", after)
}

// The same with the other kind of package, as far as rpm can be tried here.
func TestRedHatPackage(t *testing.T) {
	wanted(t)
	processor := map[string]string{"amd64": "x86_64", "arm64": "aarch64"}[runtime.GOARCH]
	for _, version := range []string{before, after} {
		release(t, version)
	}
	s := boot(t)
	rpm := func(version string) string { return "/srv/amends-" + version + "-1." + processor + ".rpm" }
	for _, version := range []string{before, after} {
		s.put(filepath.Join(release(t, version), filepath.Base(rpm(version))), rpm(version))
	}
	const tool = "rpm --force-debian --nodeps "
	s.says(tool+"-i "+rpm(before), "systemctl enable --now amends")
	s.sh("systemctl enable --now amends")
	s.ready()
	s.says("stat -c '%U:%G %a' /etc/amends/amends.yaml", "root:amends 640")
	s.sh("echo '# ours' >>/etc/amends/amends.yaml")
	s.sh(tool + "-U " + rpm(after))
	s.ready()
	s.says("journalctl -u amends --no-pager", `"version":"`+after+`"`)
	s.says("tail -n 1 /etc/amends/amends.yaml", "# ours")
	s.sh(tool + "-e amends")
	s.sh("test ! -e /usr/bin/amends && test -e /var/lib/amends/secrets.json")
	if state := s.property("ActiveState"); state != "inactive" {
		t.Errorf("after it was removed it is %s", state)
	}
}

// A copy of the source in another folder gives the same bytes.
func TestSameBytes(t *testing.T) {
	wanted(t)
	other := filepath.Join(t.TempDir(), "a", "copy")
	if err := os.MkdirAll(other, 0o700); err != nil {
		t.Fatal(err)
	}
	run(t, "sh", "-c", `cd ../../../.. && git ls-files -z --cached --others --exclude-standard | tar -c --null -T - | tar -x -C "$1"`, "sh", other)
	run(t, "sh", "-c", `chmod -R go-rwx "$1" && find "$1" -exec touch -d 2001-01-01 {} +`, "sh", other)
	makeRelease(t, other, after, filepath.Join(other, "dist"))
	here, err1 := os.ReadFile(filepath.Join(release(t, after), "SHA256SUMS"))
	there, err2 := os.ReadFile(filepath.Join(other, "dist", "SHA256SUMS"))
	if err1 != nil || err2 != nil || string(here) != string(there) || strings.Count(string(here), "\n") < 5 {
		t.Errorf("%v %v\n%s\n%s", err1, err2, here, there)
	}
	run(t, "sh", "-c", `cd "$1" && sha256sum -c SHA256SUMS`, "sh", release(t, after))
}
