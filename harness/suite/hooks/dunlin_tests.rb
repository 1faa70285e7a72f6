# Tells dunlin-sim when each test of RSpec or Minitest begins and ends, and runs only some if it
# asks.
module DunlinTests
  LOG = File.open(ENV.fetch("DUNLIN_TEST_LOG", File::NULL), "ab")
  ONLY = ENV["DUNLIN_TEST_ONLY"]&.b&.split("\n")
  SKIPPED = File.binread(ENV.fetch("DUNLIN_TEST_SKIP", File::NULL)).split("\n")
  STOP = ENV["DUNLIN_TEST_STOP"]
  # A second attempt by rspec-retry would hide a failure, and look like the program's resend.
  ENV["RSPEC_RETRY_RETRY_COUNT"] = "1"

  def self.tell(line)
    LOG.syswrite("#{line.b.tr("\r\n", " ")}\n")
  end

  # dunlin-sim knows a name without control characters, and by 299 bytes.
  def self.shorten(name)
    name.b.tr("\x00-\x1f\x7f", " ")[0, 299].force_encoding("UTF-8").scrub("").b
  end

  def self.wants?(name)
    return false if STOP && FileTest.exist?(STOP)

    ONLY ? ONLY.include?(shorten(name)) : !SKIPPED.include?(shorten(name))
  end

  # dunlin-sim counts the tests that it has left out by their names.
  def self.tell_if_omitted(name)
    tell("omit") if SKIPPED.include?(shorten(name))
  end

  module RSpecExample
    def run(*)
      DunlinTests.tell_if_omitted(full_description)
      return true unless DunlinTests.wants?(full_description)

      DunlinTests.tell("begin #{full_description}")
      super.tap do
        words = { passed: "pass", pending: "skip" }
        DunlinTests.tell(words.fetch(execution_result.status) { "fail #{exception&.message}" })
      end
    end
  end

  module MinitestTest
    def run(*)
      unless DunlinTests.wants?("#{self.class}##{name}") # The run was stopped within this class.
        self.time = 0
        return Minitest::Result.from(self)
      end

      DunlinTests.tell("begin #{self.class}##{name}")
      super.tap do
        DunlinTests.tell(skipped? ? "skip" : passed? ? "pass" : "fail #{failure.message}")
      end
    end
  end

  module MinitestClass
    def runnable_methods
      all = super
      @dunlin_counted ||= all.each { |method| DunlinTests.tell_if_omitted("#{self}##{method}") }
      all.select { |method| DunlinTests.wants?("#{self}##{method}") }
    end
  end

  def self.follow(defined)
    case Module.instance_method(:name).bind(defined).call
    when "RSpec::Core::Example" then defined.prepend(RSpecExample)
    when "Minitest::Test"
      defined.prepend(MinitestTest)
      defined.singleton_class.prepend(MinitestClass)
    else return
    end
    tell("hook")
  end

  # Requiring a runner here would choose its version before Bundler does.
  follow(Minitest::Test) if defined?(Minitest::Test)
  TracePoint.trace(:end) { |point| follow(point.self) }
end
