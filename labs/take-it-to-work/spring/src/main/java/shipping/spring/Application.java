package shipping.spring;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** Runs the {@link Monitor}. Its settings are in {@code application.properties}. */
@SpringBootApplication
public class Application {
    // tag::main[]
    public static void main(String[] args) {
        var application = SpringApplication.run(Application.class, args);
        if (application.getBean(Watchdog.class).awaitFailure()) {
            System.exit(1);
        }
    }
    // end::main[]

    /** Replace this with your own work. */
    @Bean
    Work work() {
        return (container, celsius) -> System.out.println(container + " has " + celsius + " degrees");
    }
}
