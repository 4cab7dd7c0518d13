// Lets franz-go's pkg/sr use a registry. Usage: go run . REGISTRY_URL
// For `lab run --registry`, that is http://127.0.0.1:8081.
package main

import (
	"context"
	"errors"
	"fmt"
	"log"
	"os"
	"reflect"
	"time"

	"github.com/twmb/franz-go/pkg/sr"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal("FAILED  ", err)
	}
	return value
}

func expect(what string, found, expected any) {
	if !reflect.DeepEqual(found, expected) {
		log.Fatalf("FAILED  %s: expected %v, found %v", what, expected, found)
	}
	fmt.Println("ok     ", what)
}

func code[T any](_ T, err error) int {
	var refusal *sr.ResponseError
	if !errors.As(err, &refusal) {
		return 0
	}
	return refusal.ErrorCode
}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("Usage: go run . REGISTRY_URL")
	}
	ctx, client := context.Background(), must(sr.NewClient(sr.URLs(os.Args[1])))
	subject := fmt.Sprint("judge", time.Now().UnixNano())
	schema := func(more string) sr.Schema {
		return sr.Schema{Schema: `{"fields":[{"name":"celsius","type":"int"}` + more + `],"name":"` + subject + `","type":"record"}`}
	}
	old, next, breaking := schema(""), schema(`,{"default":0,"name":"humidity","type":"int"}`), schema(`,{"name":"door","type":"int"}`)

	first := must(client.CreateSchema(ctx, subject, old))
	second := must(client.CreateSchema(ctx, subject, next))
	expect("two versions are created", []int{first.Version, second.Version}, []int{1, 2})
	expect("a schema keeps its id in another subject", must(client.CreateSchema(ctx, subject+"-b", old)).ID, first.ID)
	expect("an id gives its schema", must(client.SchemaByID(ctx, second.ID)).Schema, next.Schema)
	expect("a schema gives its version", must(client.LookupSchema(ctx, subject, old)).Version, 1)
	expect("the latest version", must(client.SchemaByVersion(ctx, subject, -1)).ID, second.ID)
	expect("all versions", len(must(client.Schemas(ctx, subject))), 2)
	expect("a new field without a default is not compatible", must(client.CheckCompatibility(ctx, subject, -1, breaking)).Is, false)
	expect("it is refused", code(client.CreateSchema(ctx, subject, breaking)), 409)
	expect("an invalid schema", code(client.CreateSchema(ctx, subject, sr.Schema{Schema: "{"})), 42201)
	expect("an unknown subject", code(client.SchemaByVersion(ctx, subject+"x", 1)), 40401)
	expect("a level is set", client.SetCompatibility(ctx, sr.SetCompatibility{Level: sr.CompatForward}, subject)[0].Err, nil)
	expect("and read", client.Compatibility(ctx, subject)[0].Level, sr.CompatForward)
	expect("now the schema joins", must(client.CreateSchema(ctx, subject, breaking)).Version, 3)
	expect("a version is deleted", client.DeleteSchema(ctx, subject, 3, sr.SoftDelete), nil)
	expect("the subject is deleted", must(client.DeleteSubject(ctx, subject, sr.SoftDelete)), []int{1, 2})
	expect("and permanently", must(client.DeleteSubject(ctx, subject, sr.HardDelete)), []int{1, 2, 3})
}
