package brokerfromscratch.lab.sites;

import java.util.List;

/**
 * What one trial has measured for one layout.
 *
 * @param writesMs     the time of single writes while all sites were running
 * @param missing      acknowledged records that the surviving brokers do not have
 * @param pauseSeconds the longest time in which a gateway got no acknowledgement
 * @param readAgain    records that a group has to read a second time on the other site; null if no group changes its cluster
 */
record Cost(String layout, List<Double> writesMs, long missing, double pauseSeconds, Long readAgain) {
}
