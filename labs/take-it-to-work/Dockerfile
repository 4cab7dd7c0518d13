# mvn package
# docker build -t shipping:1 .

# Any image with Java 25 or newer on its path, and with libstdc++, which RocksDB needs.
ARG BASE_IMAGE=eclipse-temurin:25-jre
FROM ${BASE_IMAGE}
WORKDIR /opt/shipping
COPY target/shipping.jar ./

# RocksDB unpacks its native code here. Without this variable, each crash would leave another copy.
ENV ROCKSDB_SHAREDLIB_DIR=/tmp
# The C library would keep up to eight pools of memory for each processor.
ENV MALLOC_ARENA_MAX=2
USER 10001:10001

# No shell in between: Java is process 1, so SIGTERM reaches its shutdown hook.
# Without native access, Java warns about RocksDB. An OutOfMemoryError would end only one thread, perhaps unnoticed.
# A core dump would write all of the process's memory to disk.
# A replaced broker has a new address, and Java would keep the old one for 30 seconds.
ENTRYPOINT ["java", "--enable-native-access=ALL-UNNAMED", "-XX:+ExitOnOutOfMemoryError", "-XX:-CreateCoredumpOnCrash", \
    "-Dsun.net.inetaddr.ttl=1", "-jar", "shipping.jar"]
CMD ["serve"]
