// Writes a record over TLS with sarama, and reads the first one of the topic. Call: scenarios login BOOTSTRAP TOPIC VALUE
//
// The variable CA_FILE names the authority of the broker. The client shows the key and the certificate in KEY_FILE, or else logs in
// with SASL_MECHANISM, SASL_USER and SASL_PASSWORD. It prints "read VALUE", or "error" and what the library says.

package main

import (
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"strings"

	"github.com/IBM/sarama"
	"github.com/xdg-go/scram"
)

func login(topic, value string) {
	fmt.Println("version", version())
	if read, err := writeAndRead(topic, value); err != nil {
		fmt.Println("error", strings.ReplaceAll(err.Error(), "\n", " "))
	} else {
		fmt.Println("read", string(read))
	}
}

func writeAndRead(topic, value string) (read []byte, err error) {
	secured := settings(mechanism)
	secured.Net.TLS.Enable = true
	if secured.Net.TLS.Config, err = tlsSettings(); err != nil {
		return nil, err
	}
	producer, err := sarama.NewSyncProducer([]string{bootstrap}, secured)
	if err != nil {
		return nil, err
	}
	if _, _, err := producer.SendMessage(&sarama.ProducerMessage{Topic: topic, Value: sarama.StringEncoder(value)}); err != nil {
		return nil, err
	}
	consumer, err := sarama.NewConsumer([]string{bootstrap}, secured)
	if err != nil {
		return nil, err
	}
	partition, err := consumer.ConsumePartition(topic, 0, sarama.OffsetOldest)
	if err != nil {
		return nil, err
	}
	return (<-partition.Messages()).Value, nil
}

func mechanism(settings *sarama.Config) {
	sasl := &settings.Net.SASL
	sasl.Mechanism = sarama.SASLMechanism(os.Getenv("SASL_MECHANISM"))
	sasl.Enable, sasl.User, sasl.Password = sasl.Mechanism != "", os.Getenv("SASL_USER"), os.Getenv("SASL_PASSWORD")
	hash := scram.SHA256
	if sasl.Mechanism == sarama.SASLTypeSCRAMSHA512 {
		hash = scram.SHA512
	}
	sasl.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &conversation{hash: hash} }
}

// sarama leaves the computations of SCRAM to another library.
type conversation struct {
	*scram.ClientConversation
	hash scram.HashGeneratorFcn
}

func (c *conversation) Begin(user, password, authorizationId string) error {
	client, err := c.hash.NewClient(user, password, authorizationId)
	if err == nil {
		c.ClientConversation = client.NewConversation()
	}
	return err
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
