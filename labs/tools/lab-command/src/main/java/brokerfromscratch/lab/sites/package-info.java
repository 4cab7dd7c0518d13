/**
 * Two sites. {@link brokerfromscratch.lab.sites.SitesRun} is {@code lab run --sites 2}, and {@code lab site} sends it orders from
 * another terminal. {@code lab site measure} runs a {@code Trial} for each layout of sites.
 * The processes themselves are in mini-broker/cluster.
 */
package brokerfromscratch.lab.sites;
