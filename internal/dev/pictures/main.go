//go:build long

// Command pictures takes the pictures of the console that the documents show, on a demo of
// its own: `make screenshots`. It needs Chromium.
//
// With -at it takes one of a service that runs already, for who works on a page.
package main

import (
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
)

func main() {
	binary := flag.String("binary", "bin/amends", "the program whose demo is shown")
	folder := flag.String("out", "docs/pictures", "folder of the pictures")
	at := flag.String("at", "", "address of a demo that runs, to take one picture of")
	var one shot
	flag.StringVar(&one.name, "name", "page", "name of that picture")
	flag.StringVar(&one.as, "as", "", "who sees it: agent, owner, platform or auditor")
	flag.StringVar(&one.page, "page", "/console", "address of the page")
	flag.StringVar(&one.lang, "lang", "en", "its language")
	flag.Int64Var(&one.width, "width", desk, "of the screen")
	flag.BoolVar(&one.dark, "dark", false, "for dark rooms")
	flag.BoolVar(&one.whole, "whole", true, "all of the page, and not what a screen shows of it")
	flag.BoolVar(&one.paper, "paper", false, "as it is printed")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	var err error
	if *at != "" {
		err = takeOne(ctx, *at, *folder, &one)
	} else {
		err = takeAll(ctx, *binary, *folder)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "pictures:", err)
		os.Exit(1)
	}
}

func takeOne(ctx context.Context, service, folder string, s *shot) error {
	c, end, err := openCamera(ctx, service, folder)
	if err != nil {
		return err
	}
	defer end()
	return c.take(s)
}
