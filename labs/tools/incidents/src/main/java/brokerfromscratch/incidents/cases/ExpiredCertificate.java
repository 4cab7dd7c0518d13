package brokerfromscratch.incidents.cases;

import brokerfromscratch.incidents.scene.Scene;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The certificate of the gateway expired yesterday, and a restart has ended the connections that were older. */
final class ExpiredCertificate extends SecuredIncident {
    @Override
    public void stage(Scene scene) throws Exception {
        var certificates = runSecured(scene);
        scene.gateway().stop();
        Files.createDirectories(renewed(scene).getParent());
        Files.move(keys(scene).resolve("gateway.pem"), renewed(scene));
        certificates.issueExpired("gateway");
        scene.gateway().start();
        scene.fleet().addPast(1_200, Duration.ofMinutes(20), Duration.ZERO);
    }

    @Override
    public List<Repair> repairs() {
        return List.of(
            Repair.free("use the new certificate", scene -> useKey(scene.gateway(), renewed(scene))),
            new Repair("borrow the key of the administrator", "has the key of admin",
                scene -> useKey(scene.gateway(), keys(scene).resolve("admin.pem"))));
    }

    private static Path renewed(Scene scene) {
        return keys(scene).resolve("inbox").resolve("gateway.pem");
    }
}
