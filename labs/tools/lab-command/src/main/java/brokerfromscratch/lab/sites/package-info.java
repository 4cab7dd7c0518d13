/**
 * Two sites. {@link brokerfromscratch.lab.sites.SitesRun} is {@code lab run --sites 2}, and {@code lab site} sends it orders from
 * another terminal. The processes themselves are in labs/tools/broker-processes.
 */
package brokerfromscratch.lab.sites;
