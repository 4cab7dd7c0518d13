// Writes a record over TLS with kafka-go, and reads the first one of the topic. Call: scenarios login BOOTSTRAP TOPIC VALUE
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

	"github.com/segmentio/kafka-go"
	"github.com/segmentio/kafka-go/sasl"
	"github.com/segmentio/kafka-go/sasl/plain"
	"github.com/segmentio/kafka-go/sasl/scram"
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
	settings, noTls := tlsSettings()
	password, noSasl := mechanism()
	if err := firstOf(noTls, noSasl); err != nil {
		return nil, err
	}
	ctx := context.Background()
	dialer := &kafka.Dialer{TLS: settings, SASLMechanism: password}
	// A Writer looks for its topic in the list of all topics, so it would report a forbidden one as unknown.
	if _, err := dialer.LookupPartitions(ctx, "tcp", bootstrap, topic); err != nil {
		return nil, err
	}
	writer := &kafka.Writer{Addr: kafka.TCP(bootstrap), Topic: topic, RequiredAcks: kafka.RequireAll, BatchSize: 1,
		Transport: &kafka.Transport{TLS: settings, SASL: password}}
	if err := writer.WriteMessages(ctx, kafka.Message{Value: []byte(value)}); err != nil {
		return nil, err
	}
	record, err := kafka.NewReader(kafka.ReaderConfig{Brokers: []string{bootstrap}, Topic: topic, Dialer: dialer}).ReadMessage(ctx)
	return record.Value, err
}

func mechanism() (sasl.Mechanism, error) {
	user, password := os.Getenv("SASL_USER"), os.Getenv("SASL_PASSWORD")
	switch os.Getenv("SASL_MECHANISM") {
	case "PLAIN":
		return plain.Mechanism{Username: user, Password: password}, nil
	case "SCRAM-SHA-256":
		return scram.Mechanism(scram.SHA256, user, password)
	case "SCRAM-SHA-512":
		return scram.Mechanism(scram.SHA512, user, password)
	}
	return nil, nil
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
