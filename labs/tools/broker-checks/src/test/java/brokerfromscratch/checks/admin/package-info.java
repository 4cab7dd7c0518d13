/**
 * Random admin requests, and a model that says how a cluster must answer them. {@code StockAdminModelCheck} sends them with
 * Java's Admin to real brokers, and {@code SimulatedAdminCheck} to simulated ones, with faults.
 */
package brokerfromscratch.checks.admin;
