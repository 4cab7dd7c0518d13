#!/usr/bin/env bash
# Writes a record over TLS with kcat, and reads the first one of the topic. Call: scenarios.sh login BOOTSTRAP TOPIC VALUE
#
# The variable CA_FILE names the authority of the broker. The client shows the key and the certificate in KEY_FILE, or else logs in
# with SASL_MECHANISM, SASL_USER and SASL_PASSWORD. It prints "read VALUE", or "error" and what the library says.
set -uo pipefail
at=$1 topic=$2 value=$3

librdkafka=$(kcat -V | sed -n 's/^Version .*librdkafka \([^ ]*\) .*/\1/p')
if [[ ${SASL_MECHANISM:-} == SCRAM* ]] && ! printf '%s\n' 2.6.1 "$librdkafka" | sort -CV; then
    echo 'skipped librdkafka before 2.6.1 repeats its nonce in the last message of SCRAM, which Kafka 4 refuses, too'
    exit
fi

# A file and not -X, because all users of a machine can see the arguments of a program.
security() {
    echo "ssl.ca.location=$CA_FILE"
    if [ -n "${KEY_FILE:-}" ]; then printf '%s\n' security.protocol=SSL "ssl.key.location=$KEY_FILE" "ssl.certificate.location=$KEY_FILE"
    else printf '%s\n' security.protocol=SASL_SSL "sasl.mechanism=$SASL_MECHANISM" "sasl.username=$SASL_USER" "sasl.password=$SASL_PASSWORD"; fi
}
run() { timeout 40 kcat -b "$at" -F <(security) -t "$topic" "$@"; }

if said=$(run -P <<<"$value" 2>&1); then echo "read $(run -C -p 0 -o beginning -c 1)"
else echo "error $(paste -sd' ' <<<"$said")"; fi
