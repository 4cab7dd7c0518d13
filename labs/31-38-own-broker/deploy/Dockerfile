# Your broker as an image. In the project's folder, build the jar, and then run:
#   docker build -t my-broker:1 -f deploy/Dockerfile .
ARG JDK_IMAGE=eclipse-temurin:25
FROM ${JDK_IMAGE}
COPY target/my-broker.jar /opt/my-broker.jar
USER 10001:10001
