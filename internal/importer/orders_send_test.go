package importer

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/amends-ledger/amends/api/types"
	"github.com/amends-ledger/amends/client"
)

// Whichever batch is refused, the result counts what was stored, and few batches follow it.
func TestRefusedBatch(t *testing.T) {
	const all = 5
	for refused, want := range map[int][]int{-1: {0, 1, 2, 3, 4}, 0: nil, 1: {0, 2}, 4: {0, 1, 2, 3}} {
		var mu sync.Mutex
		var stored []int
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			var body types.OrdersPut
			var batch int
			if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
				t.Error(err)
			}
			if fmt.Sscan(body.Orders[0].OrderNo, &batch); batch == refused {
				http.Error(w, "refused", http.StatusBadRequest)
				return
			}
			mu.Lock()
			defer mu.Unlock()
			stored = append(stored, batch)
			w.Header().Set("Content-Type", "application/json")
			json.NewEncoder(w).Encode(types.OrdersStored{Added: len(body.Orders)})
		}))
		defer server.Close()
		api, err := client.New(server.URL, client.Options{Tries: 1})
		if err != nil {
			t.Fatal(err)
		}
		b := &batches{to: api.Merchant("m"), progress: func(int) {}}
		for batch := 0; batch < all && err == nil; batch++ {
			b.next = []types.OrderPut{{OrderNo: fmt.Sprint(batch)}}
			err = b.send(t.Context())
		}
		err = b.finish(err)
		if slices.Sort(stored); !slices.Equal(stored, want) || b.done.Rows != len(want) || (err != nil) != (refused >= 0) {
			t.Errorf("batch %d refused: stored %v, counted %d, want %v: %v", refused, stored, b.done.Rows, want, err)
		}
	}
}

func TestBatchesAreLimited(t *testing.T) {
	var mu sync.Mutex
	var sizes []int
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var body types.OrdersPut
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			t.Error(err)
		}
		mu.Lock()
		defer mu.Unlock()
		sizes = append(sizes, len(body.Orders))
		w.Header().Set("Content-Type", "application/json")
		json.NewEncoder(w).Encode(types.OrdersStored{Added: len(body.Orders)})
	}))
	defer server.Close()
	api, err := client.New(server.URL, client.Options{Tries: 1})
	if err != nil {
		t.Fatal(err)
	}
	var progress []int
	b := &batches{to: api.Merchant("m"), progress: func(stored int) { progress = append(progress, stored) }}
	for i := range ordersAtOnce + 5 {
		var o types.OrderPut
		if i == ordersAtOnce+1 {
			o.Articles = &[]string{strings.Repeat("x", maxArticleBytes+1)}
		}
		err = errors.Join(err, b.add(t.Context(), o))
	}
	err = b.finish(errors.Join(err, b.send(t.Context()), b.send(t.Context())))
	slices.Sort(sizes)
	if err != nil || !slices.Equal(sizes, []int{2, 3, ordersAtOnce}) || !slices.Equal(progress, []int{ordersAtOnce, ordersAtOnce + 2}) {
		t.Errorf("batches of %v, progress %v: %v", sizes, progress, err)
	}
}
