/**
 * Layer 27: who may connect, and what they may do.
 *
 * <pre>
 *   socket ──▶ TLS (layer 00) ──▶ LoginHandler ──▶ RequestServer ──▶ ThrottleHandler ─▶ the handler of the request
 *                   │                  │                                  │                 │ context.allows(…)
 *                   │ certificate      │ password                         │                 ▼
 *                   └──────────────────┴──────▶ Caller: user and host ◀───┘             Authorizer
 *                                      ▲                                  ▲                 ▲
 *   in the metadata:              ScramUsers                            Quotas             Acls
 * </pre>
 *
 * <p>{@link minibroker.security.ClientAcceptor} puts this together for one listener. A broker is also a client of the other
 * brokers, and logs in there through a {@link minibroker.security.LoginTransport}.
 *
 * <p>The JDK and kafka-clients do all cryptography. SCRAM's classes take their nonces from a {@code SecureRandom}, so the bytes
 * of such a login differ between two simulations with the same seed.
 *
 * <p>Extension point: layer 39 applies quotas to ShareFetch with {@code ThrottleHandler.alsoFor}.
 *
 * <p>Code in lower layers: TLS is implemented in layer 00 ({@code TlsChannel}). For ACLs, layer 04 declares {@code Access}, and
 * the handlers of all layers consult it.
 */
package minibroker.security;
