//go:build ignore

// This program writes zones.txt: the country of each time zone, as the time zone
// database of this system has it.
package main

import (
	"bufio"
	"fmt"
	"log"
	"maps"
	"os"
	"slices"
	"strings"
)

func main() {
	of := map[string]string{} // zone: country
	for f := range lines("/usr/share/zoneinfo/zone.tab") {
		if len(f) >= 3 && len(f[0]) == 2 {
			of[f[2]] = f[0]
		}
	}
	for f := range lines("/usr/share/zoneinfo/tzdata.zi") {
		if len(f) == 3 && f[0] == "L" && of[f[2]] == "" && of[f[1]] != "" { // another name of a zone
			of[f[2]] = of[f[1]]
		}
	}
	zones := map[string][]string{}
	for _, zone := range slices.Sorted(maps.Keys(of)) {
		zones[of[zone]] = append(zones[of[zone]], zone)
	}
	var out strings.Builder
	for _, country := range slices.Sorted(maps.Keys(zones)) {
		fmt.Fprintf(&out, "%s %s \n", country, strings.Join(zones[country], " "))
	}
	if err := os.WriteFile("zones.txt", []byte(out.String()), 0o644); err != nil {
		log.Fatal(err)
	}
}

// lines are the fields of each line that is no comment.
func lines(path string) func(yield func([]string) bool) {
	return func(yield func([]string) bool) {
		file, err := os.Open(path)
		if err != nil {
			log.Fatal(err)
		}
		defer file.Close()
		for s := bufio.NewScanner(file); s.Scan(); {
			if f := strings.Fields(s.Text()); len(f) > 0 && !strings.HasPrefix(f[0], "#") && !yield(f) {
				return
			}
		}
	}
}
