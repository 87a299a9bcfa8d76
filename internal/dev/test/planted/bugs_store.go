package main

const (
	segmentDir = "eventstore/segment"
	commitFile = segmentDir + "/commit.go"
	replayFile = segmentDir + "/replay.go"
)

// storeBugs are mistakes of a log: what is acknowledged gets lost, or what is
// damaged is served, or what is whole is refused.
var storeBugs = []bug{
	{
		name: "a commit is acknowledged before its sync",
		dir:  segmentDir, test: "TestCrashEverySubset", says: "LOST:",
		edits: []edit{
			{commitFile, "if err := w.file.Sync(); err != nil {\n\t\tw.dropAdditions()", "if err := error(nil); err != nil {\n\t\tw.dropAdditions()"},
			{commitFile, "\tl := w.log\n\tif err := l.Err(); err != nil {\n\t\tw.answerAll(", "\tl := w.log\n\t_ = w.file.Sync() // of the batch before\n\tif err := l.Err(); err != nil {\n\t\tw.answerAll("},
		},
	},
	{
		name: "no sync of the directory behind a new file",
		dir:  segmentDir, test: "TestCrashEverySubset", says: "LOST:",
		edits: []edit{
			{segmentDir + "/files.go", "if err := l.opt.FS.SyncDir(l.opt.Dir); err != nil {", "if err := error(nil); err != nil {"},
			{segmentDir + "/recover.go", "if err := l.opt.FS.SyncDir(l.opt.Dir); err != nil {", "if err := error(nil); err != nil {"},
			{segmentDir + "/indexer.go", "err = fs.SyncDir(path.Dir(x.path))", "_ = path.Dir"},
		},
	},
	{
		name: "whatever has a wrong checksum is cut off",
		dir:  segmentDir, test: "TestFlipsInTheTail", says: "want ErrCorrupt",
		edits: []edit{{replayFile, "if sc.evidence > f.last {", "if false {"}},
	},
	{
		name: "no seal behind what was acknowledged",
		dir:  segmentDir, test: "TestFlipsBeforeClosing", says: "LOST:",
		edits: []edit{{segmentDir + "/seal.go", "\tif w.sealed() >= w.tail {\n\t\treturn nil\n\t}\n\tslot := 0", "\tif w.log != nil {\n\t\treturn nil\n\t}\n\tslot := 0"}},
	},
	{
		name: "recovery serves what is in the page cache alone",
		dir:  segmentDir, test: "TestErrorAtEveryCall", says: "second crash:",
		edits: []edit{{replayFile, "errors.Join(h.Sync(), h.DropCache())", "errors.Join()"}},
	},
	{
		name: "a sync that failed is tried again",
		dir:  segmentDir, test: "TestErrorAtEveryCall", says: "the log is not poisoned",
		edits: []edit{{
			segmentDir + "/handles.go", "h.syncErr = h.File.Sync()",
			"if h.File.Sync() != nil {\n\t\t\th.syncErr = h.File.Sync()\n\t\t}",
		}},
	},
	{
		name: "a full disk leaves half of a refused write",
		dir:  segmentDir, test: "TestFullDiskAtEveryCall", says: "crash after a refusal:",
		edits: []edit{{commitFile, "gone := w.log.room.erase(w.file, w.end, end)", "gone := error(nil)\n\t_ = end"}},
	},
	{
		name: "a frame claims that it is durable itself",
		dir:  segmentDir, test: "TestCrashEverySubset", says: "FALSE REFUSAL:",
		edits: []edit{{segmentDir + "/encode.go", "durable: w.tail, salt", "durable: w.first, salt"}},
	},
	{
		name: "a torn frame at the end is served",
		dir:  segmentDir, test: "TestCrashEverySubset", says: "FALSE REFUSAL:",
		edits: []edit{{segmentDir + "/scan.go", "if checksum(frame[frameHeaderBytes:]) != fh.body {", "if false {"}},
	},
	{
		name: "a copy whose first sector can't be read counts as empty",
		dir:  segmentDir, test: "TestSectorsAreMended", says: "file is truncated",
		edits: []edit{{segmentDir + "/replica.go", "if r.size, err = r.file.Size(); err != nil {\n\t\t\treturn nil, errors.Join(err, r.file.Close())\n\t\t}\n\t\treturn r, nil\n\tcase err", "return r, nil\n\tcase err"}},
	},
}
