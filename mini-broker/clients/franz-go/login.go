// Writes a record over TLS with franz-go, and reads the first one of the topic. Call: scenarios login BOOTSTRAP TOPIC VALUE
//
// The variable CA_FILE names the authority of the broker. The client shows the key and the certificate in KEY_FILE, or else logs in
// with SASL_MECHANISM, SASL_USER and SASL_PASSWORD. It prints "read VALUE", or "error" and what the library says.

package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"strings"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"
)

func login(topic, value string) {
	fmt.Println("version", version())
	if read, err := writeAndRead(topic, value); err != nil {
		fmt.Println("error", strings.ReplaceAll(err.Error(), "\n", " "))
	} else {
		fmt.Println("read", string(read))
	}
}

func writeAndRead(topic, value string) ([]byte, error) {
	settings, err := tlsSettings()
	if err != nil {
		return nil, err
	}
	secured := client(append(mechanism(), kgo.DialTLSConfig(settings), kgo.ConsumeTopics(topic))...)
	defer secured.Close()
	ctx := context.Background()
	if err := secured.Ping(ctx); err != nil { // a producer would try a wrong password again and again
		return nil, err
	}
	if err := secured.ProduceSync(ctx, &kgo.Record{Topic: topic, Value: []byte(value)}).FirstErr(); err != nil {
		return nil, err
	}
	fetches := secured.PollRecords(ctx, 1)
	if err := fetches.Err(); err != nil {
		return nil, err
	}
	return fetches.Records()[0].Value, nil
}

func mechanism() []kgo.Opt {
	user, password := os.Getenv("SASL_USER"), os.Getenv("SASL_PASSWORD")
	switch os.Getenv("SASL_MECHANISM") {
	case "PLAIN":
		return []kgo.Opt{kgo.SASL(plain.Auth{User: user, Pass: password}.AsMechanism())}
	case "SCRAM-SHA-256":
		return []kgo.Opt{kgo.SASL(scram.Auth{User: user, Pass: password}.AsSha256Mechanism())}
	case "SCRAM-SHA-512":
		return []kgo.Opt{kgo.SASL(scram.Auth{User: user, Pass: password}.AsSha512Mechanism())}
	}
	return nil
}

// tlsSettings trusts only the authority, and has the client's certificate if there is one.
func tlsSettings() (*tls.Config, error) {
	settings := &tls.Config{RootCAs: x509.NewCertPool()}
	authority, err := os.ReadFile(os.Getenv("CA_FILE"))
	settings.RootCAs.AppendCertsFromPEM(authority)
	if file := os.Getenv("KEY_FILE"); file != "" && err == nil {
		settings.Certificates = make([]tls.Certificate, 1)
		settings.Certificates[0], err = tls.LoadX509KeyPair(file, file)
	}
	return settings, err
}
