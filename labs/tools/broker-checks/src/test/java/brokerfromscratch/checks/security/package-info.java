/** Checks of TLS, logins, ACLs and quotas. They make their own certificates, users and brokers, on the loopback address. */
package brokerfromscratch.checks.security;
